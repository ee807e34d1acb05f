package dev.troupe.node.adapter;

import static dev.troupe.node.adapter.CriCalls.ask;
import static dev.troupe.node.adapter.CriCalls.gone;

import dev.troupe.node.adapter.cri.ImageFsInfoRequest;
import dev.troupe.node.adapter.cri.ImageServiceGrpc;
import dev.troupe.node.adapter.cri.ImageStatusRequest;
import dev.troupe.node.adapter.cri.ListImagesRequest;
import dev.troupe.node.adapter.cri.RemoveImageRequest;
import dev.troupe.node.port.ImageFacts;
import dev.troupe.node.port.ImageFileSystem;
import dev.troupe.node.port.RegistryAuth;
import dev.troupe.node.port.RuntimeFailure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The calls of CRI's image service. */
final class CriImages {
    private final ImageServiceGrpc.ImageServiceFutureStub images;
    private final CriPulls pulls;
    private final String pauseImage;

    CriImages(UnixSocketChannel channel, CriDialect dialect) {
        this.images = ImageServiceGrpc.newFutureStub(channel.grpc());
        this.pulls = new CriPulls(channel, dialect.downloads(), CriPulls.SILENCE_LIMIT);
        this.pauseImage = dialect.pauseImage();
    }

    CompletionStage<Optional<ImageFacts>> imageStatus(String image) {
        return ask(
                images().imageStatus(ImageStatusRequest.newBuilder()
                        .setImage(ToCri.image(image))
                        .build()),
                answer -> answer.hasImage()
                        ? Optional.of(FromCri.image(answer.getImage(), pauseImage))
                        : Optional.empty());
    }

    CompletionStage<List<ImageFacts>> listImages() {
        return ask(
                images().listImages(ListImagesRequest.getDefaultInstance()),
                answer -> answer.getImagesList().stream()
                        .map(image -> FromCri.image(image, pauseImage))
                        .toList());
    }

    CompletionStage<String> pullImage(String image, @Nullable RegistryAuth auth) {
        return pulls.pull(image, auth);
    }

    CompletionStage<Void> removeImage(String image) {
        return gone(() -> images().removeImage(RemoveImageRequest.newBuilder()
                .setImage(ToCri.image(image))
                .build()));
    }

    CompletionStage<ImageFileSystem> imageFileSystem() {
        return ask(images().imageFsInfo(ImageFsInfoRequest.getDefaultInstance()), answer -> {
            if (answer.getImageFilesystemsCount() == 0) {
                throw new RuntimeFailure(RuntimeFailure.Kind.OTHER, "the runtime reports no image file system");
            }
            return FromCri.imageFileSystem(answer.getImageFilesystems(0));
        });
    }

    private ImageServiceGrpc.ImageServiceFutureStub images() {
        return images.withDeadlineAfter(CriCalls.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
