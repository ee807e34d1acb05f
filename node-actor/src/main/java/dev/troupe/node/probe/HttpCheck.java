package dev.troupe.node.probe;

import dev.troupe.api.KubernetesVersion;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** An HTTP probe or hook. It follows redirects to the same host only, and words its failures as a kubelet does. */
final class HttpCheck {
    /** The User-Agent of probes. */
    static final String PROBE_AGENT = "kube-probe/" + KubernetesVersion.SHORT;

    /** The User-Agent of lifecycle hooks. */
    static final String HOOK_AGENT = "kube-lifecycle/" + KubernetesVersion.SHORT;

    static final int MAX_REDIRECTS = 10;
    private static final int FIRST_OK = 200;
    private static final int FIRST_REDIRECT = 300;
    private static final int FIRST_BAD = 400;

    private final String userAgent;
    private final Duration timeout;

    HttpCheck(String userAgent, Duration timeout) {
        this.userAgent = userAgent;
        this.timeout = timeout;
    }

    /** Blocks at most as long as the timeout. */
    ProbeAnswer get(URI target, Map<String, String> headers) {
        URI url = target;
        try (ProbeClient client = new ProbeClient(timeout)) {
            for (int i = 1; ; i++) {
                ProbeClient.Response response = client.get(url, withDefaults(url, headers));
                if (response.status() < FIRST_OK || response.status() >= FIRST_BAD) {
                    return new ProbeAnswer.Failure("HTTP probe failed with statuscode: " + response.status());
                }
                if (response.status() < FIRST_REDIRECT) {
                    return new ProbeAnswer.Success();
                }
                String location = response.location();
                URI next = location == null ? null : url.resolve(location);
                if (next == null || next.getHost() == null || !next.getHost().equals(target.getHost())) {
                    String body = client.await(response.body());
                    return new ProbeAnswer.Warning("Probe terminated redirects, Response body: " + body);
                }
                if (i == MAX_REDIRECTS) {
                    return failure(url, "stopped after " + MAX_REDIRECTS + " redirects");
                }
                url = next;
            }
        } catch (TimeoutException e) {
            return failure(url, "context deadline exceeded (Client.Timeout exceeded while awaiting headers)");
        } catch (IOException | IllegalArgumentException e) {
            return failure(url, TcpCheck.explain(e, url.getHost(), ProbeClient.port(url)));
        }
    }

    private static ProbeAnswer failure(URI url, String cause) {
        return new ProbeAnswer.Failure("Get \"" + url + "\": " + cause);
    }

    private Map<String, String> withDefaults(URI url, Map<String, String> headers) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("Host", url.getHost() + ":" + ProbeClient.port(url));
        all.put("User-Agent", userAgent);
        all.put("Accept", "*/*");
        headers.forEach((name, value) -> {
            all.keySet().removeIf(known -> known.equalsIgnoreCase(name));
            if (!value.isEmpty() || !name.equalsIgnoreCase("accept")) {
                all.put(name, value);
            }
        });
        return all;
    }
}
