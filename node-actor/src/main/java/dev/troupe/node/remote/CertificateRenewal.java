package dev.troupe.node.remote;

import dev.troupe.api.Failures;
import dev.troupe.node.server.CertificateMetrics;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pem;
import dev.troupe.pki.RotationDeadline;
import dev.troupe.pki.SigningRequest;
import dev.troupe.pki.WorkerIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews a worker's certificate a month before it expires. New connections use the new one, and replace the old. */
public final class CertificateRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final Duration FIRST_CHECK = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofHours(1);

    private final String node;
    private final WorkerIdentity files;
    private final X509Certificate authority;
    private final ControlPlaneClient control;

    /** @param files the certificate and its successors */
    public CertificateRenewal(
            String node, WorkerIdentity files, X509Certificate authority, ControlPlaneClient control) {
        this.node = node;
        this.files = files;
        this.authority = authority;
        this.control = control;
    }

    /** Checks every hour. */
    public void start(ActorSystem<?> system, InstantSource clock) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        FIRST_CHECK, POLL_INTERVAL, () -> renewIfDue(clock.instant()), system.executionContext());
    }

    /** Renews the certificate if it expires soon; returns whether it has changed. */
    public CompletableFuture<Boolean> renewIfDue(Instant now) {
        if (!RotationDeadline.isDue(files.get().certificate(), now)) {
            return CompletableFuture.completedFuture(false);
        }
        SigningRequest request = SigningRequest.create(node);
        return control.certify(request.pem())
                .thenAccept(pem -> take(pem, request))
                .handle((done, failure) -> {
                    if (failure != null) {
                        CertificateMetrics.countFailedRenewal();
                        LOG.warn(
                                "this node's certificate expires soon and cannot be renewed yet: {}",
                                Failures.text(failure));
                    } else {
                        LOG.info("this node's certificate is renewed");
                    }
                    return failure == null;
                });
    }

    private void take(String pem, SigningRequest request) {
        try {
            X509Certificate certificate = Pem.parseCertificate(pem);
            certificate.verify(authority.getPublicKey());
            if (!certificate.getPublicKey().equals(request.keys().getPublic())) {
                throw new IOException("the certificate is for another key");
            }
            files.add(new Identity(certificate, request.keys().getPrivate()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate is not signed by the cluster's CA", e);
        }
    }
}
