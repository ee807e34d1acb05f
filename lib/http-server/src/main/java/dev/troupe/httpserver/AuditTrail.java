package dev.troupe.httpserver;

import dev.troupe.api.KindDefinition;
import dev.troupe.protocol.object.UserInfo;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the audit log learns about a request. All methods are called on the request's event loop. */
public interface AuditTrail {
    /** The trail of a server without an audit log. */
    AuditTrail NONE = new AuditTrail() {
        @Override
        public void received(UserInfo user, Runnable next) {
            next.run();
        }

        @Override
        public UserInfo actsAs(UserInfo caller) {
            return caller;
        }

        @Override
        public void authorized(Supplier<Optional<String>> refusal) {}

        @Override
        public void body(byte[] body, @Nullable String contentType, KindDefinition kind, String schema) {}

        @Override
        public void passedOn() {}

        @Override
        public void broke() {}

        @Override
        public void answered(Answer answer, Runnable send) {
            send.run();
        }
    };

    /**
     * The user is authenticated.
     *
     * @param next handles the request; runs when the log has room for its events
     */
    void received(UserInfo user, Runnable next);

    /**
     * The user whose rights the request has: the authenticated or an impersonated one. Returns an equal object that no
     * other request has, by which admission finds this trail.
     */
    UserInfo actsAs(UserInfo caller);

    /** @param refusal returns the result of {@code Authorizer.refusal} for the request */
    void authorized(Supplier<Optional<String>> refusal);

    /**
     * The body is received.
     *
     * @param schema the type of the kind's objects in the requested version
     */
    void body(byte[] body, @Nullable String contentType, KindDefinition kind, String schema);

    /** Another server answers the request, so that {@link #answered} may not be called. */
    void passedOn();

    /** The request failed with an unexpected error; may be called by any thread. */
    void broke();

    /**
     * The response is ready.
     *
     * @param answer the answer, before it is converted to the client's format
     * @param send sends it
     */
    void answered(Answer answer, Runnable send);
}
