package dev.troupe.api.validation.access;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A block of a text in PEM.
 *
 * @param lines those between its first and its last line
 */
public record PemBlock(String type, List<String> lines) {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN (.*)-----");

    /** Returns the blocks of a text. As in Kubernetes, other text may stand between them. */
    public static List<PemBlock> parse(String text) {
        List<PemBlock> blocks = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        String type = null;
        for (String line : text.lines().map(String::stripTrailing).toList()) {
            Matcher begin = BEGIN.matcher(line);
            if (begin.matches()) {
                type = begin.group(1);
                lines.clear();
            } else if (type != null && line.startsWith("-----END ")) {
                if (line.equals("-----END " + type + "-----")) {
                    blocks.add(new PemBlock(type, List.copyOf(lines)));
                }
                type = null;
            } else {
                lines.add(line.strip());
            }
        }
        return blocks;
    }

    /** Returns the certificates of a text that validation has accepted. Other parsers could also find some in its comments. */
    public static List<X509Certificate> certificates(String text) {
        return parse(text).stream()
                .map(PemBlock::certificate)
                .filter(Objects::nonNull)
                .toList();
    }

    public boolean isCertificate() {
        return type.equals("CERTIFICATE");
    }

    boolean hasHeaders() {
        return !lines.isEmpty() && lines.getFirst().contains(":");
    }

    /** Returns its content as a certificate, or null if the content is anything else or more. */
    public @Nullable X509Certificate certificate() {
        try {
            byte[] content = Base64.getDecoder().decode(String.join("", lines));
            X509Certificate certificate = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(content));
            return Arrays.equals(certificate.getEncoded(), content) ? certificate : null;
        } catch (CertificateException | IllegalArgumentException unreadable) {
            return null;
        }
    }
}
