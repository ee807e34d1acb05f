package dev.troupe.apiserver.verb;

import dev.troupe.api.codec.ValueCount;
import dev.troupe.httpserver.Answer;
import dev.troupe.httpserver.RequestContext;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A verb with a single complete response. */
public interface AnsweringVerb extends Verb {
    CompletionStage<Answer> answer(ApiRequest request);

    @Override
    default void serve(ApiRequest request, RequestContext requestContext) {
        // The decoders of the other formats count while they read.
        if (request.body().length > ValueCount.MAX && isJson(request.headers().contentType())) {
            checkValues(request, ValueCount.of(request.body()));
        }
        requestContext.send(answer(request));
    }

    /** Throws 413 if a body in JSON has too many values to be parsed. */
    default void checkValues(ApiRequest request, int values) {
        ValueCount.check(values);
    }

    private static boolean isJson(@Nullable String contentType) {
        String type = contentType == null ? "" : contentType.split(";", 2)[0].strip();
        return type.isEmpty() || type.toLowerCase(Locale.ROOT).endsWith("json");
    }
}
