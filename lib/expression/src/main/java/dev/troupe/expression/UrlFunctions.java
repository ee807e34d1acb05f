package dev.troupe.expression;

import static dev.troupe.expression.ValueType.STRING;

import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;

/** {@code url}, {@code isURL}, and the parts of a URL. */
final class UrlFunctions {
    private static final ValueType<Url> URL = ValueType.of("kubernetes.URL", Url.class);

    private UrlFunctions() {}

    static FunctionLibrary library() {
        return new FunctionLibrary()
                .global("url", URL.cel(), STRING, Url::parse)
                .global("isURL", SimpleType.BOOL, STRING, Parsing.succeeds(Url::parse))
                .member("getScheme", SimpleType.STRING, URL, Url::scheme)
                .member("getHost", SimpleType.STRING, URL, Url::host)
                .member("getHostname", SimpleType.STRING, URL, Url::hostname)
                .member("getPort", SimpleType.STRING, URL, Url::port)
                .member("getEscapedPath", SimpleType.STRING, URL, Url::path)
                .member(
                        "getQuery",
                        MapType.create(SimpleType.STRING, ListType.create(SimpleType.STRING)),
                        URL,
                        Url::parameters);
    }
}
