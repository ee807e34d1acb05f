package dev.troupe.storage.projection;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.pki.ForeignCertificate;
import dev.troupe.pki.PemBlock;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.VolumeManager.VolumeFailure;
import io.fabric8.kubernetes.api.model.ClusterTrustBundleProjection;
import java.util.List;
import java.util.stream.Collectors;

/** The content of the file of a {@code clusterTrustBundle} source. */
final class TrustBundleFile {
    private TrustBundleFile() {}

    /**
     * Returns each certificate of the selected bundles once, in PEM. They are sorted, so that the same set gives the same file.
     *
     * @throws VolumeFailure if no bundle is selected and the source is not optional
     */
    static String of(ClusterTrustBundleProjection source, ChangeFeed feed) {
        List<StoredObject> bundles = select(source, feed);
        if (bundles.isEmpty() && !Boolean.TRUE.equals(source.getOptional())) {
            throw new VolumeFailure(whyEmpty(source));
        }
        return bundles.stream()
                .flatMap(bundle -> PemBlock.certificates(spec(bundle, "trustBundle")).stream())
                .map(ForeignCertificate::pem)
                .distinct()
                .sorted()
                .collect(Collectors.joining());
    }

    private static List<StoredObject> select(ClusterTrustBundleProjection source, ChangeFeed feed) {
        if (source.getName() != null) {
            return feed.find(ResourceKey.clusterScoped(Resources.CLUSTER_TRUST_BUNDLES, source.getName())).stream()
                    .toList();
        }
        if (source.getLabelSelector() == null) {
            return List.of();
        }
        LabelSelector selector = LabelSelector.of(Json.toTree(source.getLabelSelector()));
        return feed.list(FeedFilter.of(Resources.CLUSTER_TRUST_BUNDLES)).objects().stream()
                .filter(bundle -> selector.matches(bundle.header().labels()))
                .filter(bundle -> spec(bundle, "signerName").equals(source.getSignerName()))
                .toList();
    }

    private static String spec(StoredObject bundle, String field) {
        return Json.text(bundle.tree().path("spec"), field);
    }

    private static String whyEmpty(ClusterTrustBundleProjection source) {
        if (source.getName() == null) {
            return "combination of signerName and labelSelector matched zero ClusterTrustBundles";
        }
        return "while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io \"" + source.getName()
                + "\" not found";
    }
}
