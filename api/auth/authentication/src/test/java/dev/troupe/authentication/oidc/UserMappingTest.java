package dev.troupe.authentication.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.protocol.object.UserInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The users that claims give. */
class UserMappingTest {
    private static final String FILE = """
        apiVersion: apiserver.config.k8s.io/v1
        kind: AuthenticationConfiguration
        jwt:
        - issuer: {url: https://id.example.org, audiences: [troupe]}
          %s
        """;

    private static UserInfo user(String rules, String claims) throws IOException {
        return AuthenticationConfigurationTest.parse(FILE.formatted(rules), "")
                .jwt()
                .getFirst()
                .mapping()
                .user(new YAMLMapper().readTree(claims));
    }

    @Test
    void prefixesSeparateUsersAndGroups() throws IOException {
        String rules =
                "claimMappings: {username: {claim: sub, prefix: 'id:'}, groups: {claim: roles, prefix: 'id:'}, uid: {claim: n}}";
        assertThat(user(rules, "{sub: alice, roles: [a, b], n: '7'}"))
                .isEqualTo(new UserInfo("id:alice", List.of("id:a", "id:b", "system:authenticated"), "7", Map.of()));
        assertThat(user(rules, "{sub: alice, roles: one, n: ''}").groups())
                .containsExactly("id:one", "system:authenticated");
        assertThat(user(rules, "{sub: alice, n: ''}").groups()).containsExactly("system:authenticated");
    }

    @Test
    void expressionsComputeAllAttributes() throws IOException {
        UserInfo user = user(
                """
            claimMappings:
                username: {expression: "claims.sub.lowerAscii() + '@' + claims.org.name"}
                groups: {expression: "claims.roles.findAll('[a-z]+').map(r, 'id:%s'.format([r]))"}
                uid: {expression: "string(claims.number)"}
                extra:
                - {key: example.org/admin, valueExpression: "claims.?admin.orValue(false) ? 'true' : ''"}
                - {key: example.org/teams, valueExpression: "claims.teams"}
                - {key: example.org/none, valueExpression: "claims.nothing"}
            """, "{sub: Alice, org: {name: acme}, roles: 'a,b', number: 12, teams: [x, '', y], nothing: null}");
        assertThat(user)
                .isEqualTo(new UserInfo(
                        "alice@acme",
                        List.of("id:a", "id:b", "system:authenticated"),
                        "12",
                        Map.of("example.org/teams", List.of("x", "y"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        username: {claim: sub, prefix: ''}      | {}                                       | the claim sub is missing
        username: {claim: sub, prefix: ''}      | {sub: 7}                                 | the claim sub is not a string
        username: {claim: sub, prefix: ''}      | {sub: ''}                                | name is empty
        username: {claim: email, prefix: ''}    | {email: a@b, email_verified: false}      | has not verified
        username: {claim: email, prefix: ''}    | {email: a@b, email_verified: 'true'}     | has not verified
        username: {expression: claims.sub}      | {sub: [a]}                               | claims.sub is not a string
        username: {expression: claims.sub}      | {}                                       | cannot evaluate claims.sub
        groups: {claim: sub, prefix: ''}        | {sub: {a: b}}                            | neither a string nor a list
        groups: {expression: claims.sub}        | {sub: [1]}                               | neither a string nor a list
        """)
    void refusesClaimsOfOtherTypes(String mapping, String claims, String cause) {
        String username = mapping.startsWith("groups") ? "username: {expression: \"'a'\"}, " : "";
        assertThatThrownBy(() -> user("claimMappings: {" + username + mapping + "}", claims))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {sub: a, roles: ['system:masters']}        | system:masters
        {sub: a, roles: ['troupe:control-nodes']}  | troupe:control-nodes
        {sub: 'system:node:k01', roles: []}        | system:node:k01
        """)
    void refusesTheClustersOwnNames(String claims, String name) throws IOException {
        String rules = "claimMappings: {username: {expression: claims.sub}, groups: {claim: roles, prefix: ''}}";
        assertThatThrownBy(() -> user(rules, claims))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(name + " is reserved");
        assertThat(user(rules, "{sub: a, roles: ['system:authenticated', systems]}")
                        .groups())
                .containsExactly("system:authenticated", "systems");
    }

    @Test
    void rulesRefuseClaimsAndUsers() throws IOException {
        String rules = """
            claimMappings: {username: {claim: sub, prefix: ''}, groups: {claim: roles, prefix: ''}}
              claimValidationRules:
              - {claim: hd, requiredValue: example.org}
              - {expression: 'claims.exp - claims.iat <= 3600', message: lives too long}
              userValidationRules:
              - {expression: "user.groups.all(g, !g.startsWith('system:'))"}
            """;
        assertThat(user(rules, "{sub: a, hd: example.org, exp: 3600, iat: 0}").user())
                .isEqualTo("a");
        assertThatThrownBy(() -> user(rules, "{sub: a, hd: example.com, exp: 3600, iat: 0}"))
                .hasMessageContaining("the claim hd does not have the required value");
        assertThatThrownBy(() -> user(rules, "{sub: a, hd: example.org, exp: 3601, iat: 0}"))
                .hasMessage("lives too long");
        assertThatThrownBy(() -> user(rules, "{sub: a, hd: example.org, exp: 1, iat: 0, roles: ['system:masters']}"))
                .hasMessageContaining("is not true");
    }
}
