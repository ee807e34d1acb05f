package dev.troupe.persistence.database;

/**
 * The address of the database and the credentials.
 *
 * @param jdbcUrl the URL of the database, in the form {@code jdbc:postgresql://host:port/name}
 * @param user the database role; empty if the URL contains it
 * @param password the password of the role; empty if the URL contains it or the server requires none
 */
public record DatabaseAddress(String jdbcUrl, String user, String password) {
    public DatabaseAddress {
        if (!jdbcUrl.startsWith("jdbc:postgresql:")) {
            throw new IllegalArgumentException("not a PostgreSQL JDBC URL: " + withoutOptions(jdbcUrl));
        }
    }

    /** Without the password, for logs. */
    @Override
    public String toString() {
        return withoutOptions(jdbcUrl);
    }

    /** The URL without its options, which may contain the password. */
    public static String withoutOptions(String url) {
        int options = url.indexOf('?');
        return options < 0 ? url : url.substring(0, options);
    }
}
