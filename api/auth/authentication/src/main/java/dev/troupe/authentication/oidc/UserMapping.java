package dev.troupe.authentication.oidc;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.authentication.Authenticator;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.protocol.object.UserInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts the claims of a token to a user, and decides whether they are accepted.
 *
 * @param extra expressions by the name of the attribute
 * @param requiredClaims the only accepted value of these claims
 * @param claimRules expressions over the claims that must be true
 * @param userRules expressions over the user that must be true
 */
record UserMapping(
        ClaimMapping username,
        ClaimMapping groups,
        ClaimMapping uid,
        Map<String, ClaimExpression> extra,
        Map<String, String> requiredClaims,
        List<Rule> claimRules,
        List<Rule> userRules) {
    static final String EMAIL = "email";
    static final String EMAIL_VERIFIED = "email_verified";

    /** The fields of {@code user} in expressions. */
    static final List<String> USER_FIELDS = List.of("username", "groups", "uid", "extra");

    /** @param message says why a token is refused; may be empty */
    record Rule(ClaimExpression expression, String message) {
        void check(Map<String, Object> value) {
            if (!Boolean.TRUE.equals(expression.evaluate(value))) {
                throw new InvalidTokenException(message.isEmpty() ? expression.text() + " is not true" : message);
            }
        }
    }

    /** @throws InvalidTokenException if the claims do not give a user, or break a rule */
    UserInfo user(JsonNode tree) {
        TokenClaims claims = TokenClaims.of(tree);
        requiredClaims.forEach((name, value) -> {
            if (!claims.text(name).equals(value)) {
                throw new InvalidTokenException("the claim " + name + " does not have the required value");
            }
        });
        claimRules.forEach(rule -> rule.check(claims.values()));
        checkEmail(claims);
        String name = username.text(claims);
        if (name.isEmpty()) {
            throw new InvalidTokenException("the user's name is empty");
        }
        List<String> own = groups.texts(claims);
        String id = uid.text(claims);
        Map<String, List<String>> attributes = new TreeMap<>();
        extra.forEach((key, expression) -> {
            List<String> values = expression.texts(claims.values());
            if (!values.isEmpty()) {
                attributes.put(key, values);
            }
        });
        if (!userRules.isEmpty()) {
            Map<String, Object> user = Map.of("username", name, "groups", own, "uid", id, "extra", attributes);
            userRules.forEach(rule -> rule.check(user));
        }
        refuseReserved(name);
        own.stream().filter(group -> !group.equals(Authenticator.AUTHENTICATED)).forEach(UserMapping::refuseReserved);
        List<String> all = new ArrayList<>(own);
        if (!all.contains(Authenticator.AUTHENTICATED)) {
            all.add(Authenticator.AUTHENTICATED);
        }
        return new UserInfo(name, List.copyOf(all), id, attributes);
    }

    /** Such a name has rights that no administrator has given to the issuer, and whoever names a group there could choose it. */
    private static void refuseReserved(String name) {
        if (name.startsWith("system:") || name.equals(NodeIdentity.CONTROL_NODES)) {
            throw new InvalidTokenException(
                    "the name " + name + " is reserved for the cluster; set a prefix in claimMappings");
        }
    }

    /** An issuer may let its users enter any address, and says by another claim whether it has verified it. */
    private void checkEmail(TokenClaims claims) {
        JsonNode verified = claims.tree().path(EMAIL_VERIFIED);
        boolean isName =
                username instanceof ClaimMapping.Claim claim && claim.name().equals(EMAIL);
        if (isName && !verified.isMissingNode() && !(verified.isBoolean() && verified.booleanValue())) {
            throw new InvalidTokenException("the issuer has not verified the user's email address");
        }
    }
}
