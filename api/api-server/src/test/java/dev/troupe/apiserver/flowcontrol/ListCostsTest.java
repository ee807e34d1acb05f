package dev.troupe.apiserver.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestInfo;
import io.vertx.core.http.HttpMethod;
import org.junit.jupiter.api.Test;

class ListCostsTest {
    @Test
    void learnsNewCollectionsAfterManyHaveComeAndGone() {
        ListCosts costs = new ListCosts();
        Query query = Query.parse(null);
        for (int i = 0; i < 10_010; i++) {
            RequestInfo list = RequestInfo.of(HttpMethod.GET, "/api/v1/namespaces/ci-" + i + "/pods", query);
            costs.learn(list, query, 500_000);
            assertThat(costs.of(list, query)).isEqualTo(5);
        }
    }
}
