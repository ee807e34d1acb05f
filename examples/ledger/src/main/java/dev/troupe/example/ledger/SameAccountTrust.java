package dev.troupe.example.ledger;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Trusts only the pods of this pod's namespace and service account. The CA alone is not enough, because it signs for all pods. */
record SameAccountTrust(X509TrustManager anyPod, X509Certificate own) implements X509TrustManager {
    private static final Logger LOG = LoggerFactory.getLogger(SameAccountTrust.class);
    private static final Integer URI_NAME = 6;

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        anyPod.checkClientTrusted(chain, authType);
        requireSameAccount(chain[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        anyPod.checkServerTrusted(chain, authType);
        requireSameAccount(chain[0]);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return anyPod.getAcceptedIssuers();
    }

    private void requireSameAccount(X509Certificate peer) throws CertificateException {
        String account = account(peer);
        if (!account.equals(account(own))) {
            LOG.warn("refused {}", account);
            throw new CertificateException(account + " may not be a member");
        }
    }

    /** Returns the URI that names the namespace and the service account. */
    private static String account(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names != null) {
            for (List<?> name : names) {
                if (name.get(0).equals(URI_NAME)) {
                    return name.get(1).toString();
                }
            }
        }
        throw new CertificateException(certificate.getSubjectX500Principal() + " has no URI");
    }
}
