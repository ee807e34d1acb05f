package dev.troupe.pki;

import java.io.IOException;
import java.security.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Validity;
import org.jspecify.annotations.Nullable;

/**
 * What the API checks of a certificate that Troupe only passes on to pods. The parsers of the JDK and of Bouncy Castle refuse empty
 * names, which Kubernetes accepts, so this class reads the parts one by one.
 *
 * @param pem the certificate in the usual layout, without comments
 */
public record ForeignCertificate(
        String pem,
        SubjectPublicKeyInfo key,
        Instant notBefore,
        Instant notAfter,
        boolean isAuthority,
        List<String> dnsNames) {
    /** The positions in RFC 5280's TBSCertificate, counted after the optional version. */
    private static final int VALIDITY = 3;

    private static final int KEY = 5;
    private static final int EXTENSIONS_TAG = 3;

    /** @throws IllegalArgumentException if the bytes are not exactly one certificate */
    static ForeignCertificate parse(byte[] der) {
        try {
            ASN1Sequence whole = ASN1Sequence.getInstance(ASN1Primitive.fromByteArray(der));
            if (whole.size() != 3) {
                throw new IOException("it does not consist of content, algorithm and signature");
            }
            ASN1Sequence content = ASN1Sequence.getInstance(whole.getObjectAt(0));
            int first = content.getObjectAt(0) instanceof ASN1TaggedObject ? 1 : 0;
            Validity validity = Validity.getInstance(content.getObjectAt(first + VALIDITY));
            Extensions extensions = extensionsOf(content);
            BasicConstraints constraints = BasicConstraints.fromExtensions(extensions);
            return new ForeignCertificate(
                    Pem.of("CERTIFICATE", der),
                    SubjectPublicKeyInfo.getInstance(content.getObjectAt(first + KEY)),
                    validity.getNotBefore().getDate().toInstant(),
                    validity.getNotAfter().getDate().toInstant(),
                    constraints != null && constraints.isCA(),
                    dnsNamesIn(extensions));
        } catch (IOException | RuntimeException e) {
            // The library reports malformed input with many types of exceptions.
            throw new IllegalArgumentException("this is no certificate", e);
        }
    }

    private static @Nullable Extensions extensionsOf(ASN1Sequence content) {
        ASN1Encodable last = content.getObjectAt(content.size() - 1);
        return last instanceof ASN1TaggedObject tagged && tagged.hasContextTag(EXTENSIONS_TAG)
                ? Extensions.getInstance(tagged, true)
                : null;
    }

    private static List<String> dnsNamesIn(@Nullable Extensions extensions) {
        GeneralNames names = GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
        if (names == null) {
            return List.of();
        }
        return Stream.of(names.getNames())
                .filter(name -> name.getTagNo() == GeneralName.dNSName)
                .map(name -> name.getName().toString())
                .toList();
    }

    /** Returns whether it certifies this key. */
    public boolean isFor(PublicKey other) {
        return key.equals(SubjectPublicKeyInfo.getInstance(other.getEncoded()));
    }
}
