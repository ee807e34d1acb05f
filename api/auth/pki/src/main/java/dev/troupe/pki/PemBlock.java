package dev.troupe.pki;

import java.util.ArrayList;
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
    public static List<ForeignCertificate> certificates(String text) {
        return parse(text).stream()
                .map(PemBlock::certificate)
                .filter(Objects::nonNull)
                .toList();
    }

    public boolean isCertificate() {
        return type.equals("CERTIFICATE");
    }

    public boolean hasHeaders() {
        return !lines.isEmpty() && lines.getFirst().contains(":");
    }

    /** Returns its content as a certificate, or null if the content is anything else or more. */
    public @Nullable ForeignCertificate certificate() {
        try {
            return ForeignCertificate.parse(Base64.getDecoder().decode(String.join("", lines)));
        } catch (IllegalArgumentException unreadable) {
            return null;
        }
    }
}
