package dev.troupe.api.patch;

import dev.troupe.api.ApiException;
import java.util.List;

/** The error for a well-formed patch that cannot be applied. */
final class Unprocessable {
    private Unprocessable() {}

    /** 422 without a field: kube-apiserver returns the same message for all operations and errors. */
    static ApiException patch() {
        return refusal("the server rejected our request due to an error in our request");
    }

    static ApiException refusal(String message) {
        return new ApiException(422, "Invalid", message, "", "", "", List.of(), 0);
    }
}
