package dev.troupe.host.network;

import dev.troupe.api.IpAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A name or an IP address, with or without a port.
 *
 * @param host in lower case and without brackets
 */
record HostAndOptionalPort(String host, OptionalInt port) {
    private static final Pattern FORM = Pattern.compile("(?:\\[([^]]+)]|([^:\\[\\]/\\s]+))(?::(\\d{1,5}))?");
    private static final int HIGHEST_PORT = 65_535;

    /** Reads {@code name}, {@code name:80}, {@code ::1} or {@code [::1]:80}; empty for another text. */
    static Optional<HostAndOptionalPort> read(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (IpAddress.read(lower).isPresent()) {
            return Optional.of(new HostAndOptionalPort(lower, OptionalInt.empty()));
        }
        Matcher parts = FORM.matcher(lower);
        if (!parts.matches()) {
            return Optional.empty();
        }
        OptionalInt port =
                parts.group(3) == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(parts.group(3)));
        return port.orElse(0) > HIGHEST_PORT
                ? Optional.empty()
                : Optional.of(new HostAndOptionalPort(parts.group(parts.group(1) == null ? 2 : 1), port));
    }
}
