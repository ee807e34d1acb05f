package dev.troupe.cli.command;

import dev.troupe.api.Authority;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.apicommands.access.ServerAddress;
import dev.troupe.apicommands.command.LayoutOptions;
import dev.troupe.cli.join.AddressChange;
import dev.troupe.host.network.HostAddress;
import dev.troupe.pki.BootstrapToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe change-address}. */
@Command(
        name = "change-address",
        description =
                "Makes this machine's node use the machine's new address, and restarts it. Its pods and data stay.")
public final class ChangeAddressCommand implements Callable<Integer> {
    @Mixin
    private LayoutOptions where = new LayoutOptions();

    @Parameters(
            paramLabel = "ADDRESS",
            arity = "0..1",
            description =
                    "The new address (default: the present one if the machine still has it, or that of the default route).")
    private String address = "";

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "On a worker: a token from troupe token create, for its new certificate.")
    private String token = "";

    @Option(
            names = "--server",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "On a worker: the control nodes, if it knows none of their addresses.")
    private List<String> servers = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        AddressChange change = new AddressChange(where.layout());
        String before = change.present();
        String after = !address.isEmpty()
                ? Authority.canonical(address)
                : HostAddress.isOwn(before) ? before : ofDefaultRoute(before);
        if (after.equals(before) && servers.isEmpty()) {
            System.out.println("The node's address is " + before + " already.");
            return 0;
        }
        change.run(
                after,
                servers.stream().map(ServerAddress::parse).toList(),
                token.isEmpty() ? null : BootstrapToken.parse(token));
        System.out.println(
                after.equals(before)
                        ? "The node connects to " + String.join(", ", servers) + '.'
                        : "The node's address is " + after + ", and no longer " + before + '.');
        if (change.isControl()) {
            System.out.println(
                    "It tells the workers. Replace the address in your copies of admin.conf, and in DNS or a load balancer.");
        }
        if (change.isEndpoint()) {
            System.out.println(
                    "It was also the cluster's endpoint: replace it in node.conf and admin.conf of other control nodes.");
        }
        new NodeService(where.layout()).restart();
        return 0;
    }

    private static String ofDefaultRoute(String before) {
        try {
            return HostAddress.ofDefaultRoute(IpFamily.of(IpAddress.parse(before)));
        } catch (IllegalArgumentException noRoute) {
            throw new IllegalArgumentException("name the new address: troupe change-address ADDRESS", noRoute);
        }
    }
}
