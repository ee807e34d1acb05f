package dev.troupe.node.remote;

import dev.troupe.api.Failures;
import dev.troupe.node.server.CertificateMetrics;
import dev.troupe.pki.Authorities;
import dev.troupe.pki.AuthorityFile;
import dev.troupe.pki.CaRotation;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pem;
import dev.troupe.pki.RotationDeadline;
import dev.troupe.pki.SigningRequest;
import dev.troupe.pki.WorkerIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    private final Authorities authorities;
    private final ControlPlaneClient control;

    /** @param files the certificate and its successors */
    public CertificateRenewal(String node, WorkerIdentity files, Authorities authorities, ControlPlaneClient control) {
        this.node = node;
        this.files = files;
        this.authorities = authorities;
        this.control = control;
    }

    /** Checks every hour. */
    public void start(ActorSystem<?> system, InstantSource clock) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        FIRST_CHECK, POLL_INTERVAL, () -> renewIfDue(clock.instant()), system.executionContext());
    }

    /** Renews the certificate if it expires soon or is of an earlier CA; returns whether it has changed. */
    public CompletableFuture<Boolean> renewIfDue(Instant now) {
        X509Certificate current = files.get().certificate();
        if (!RotationDeadline.isDue(current, now) && authorities.isCurrent(current)) {
            return CompletableFuture.completedFuture(false);
        }
        SigningRequest request = SigningRequest.create(node);
        return control.certify(request.pem())
                .thenAccept(pem -> take(pem, request))
                .handle((done, failure) -> {
                    if (failure != null) {
                        CertificateMetrics.countFailedRenewal();
                        LOG.warn(
                                "this node's certificate is due and cannot be renewed yet: {}", Failures.text(failure));
                    } else {
                        LOG.info("this node's certificate is renewed");
                    }
                    return failure == null;
                });
    }

    /**
     * Does a step of a rotation of the CA. Blocks.
     *
     * @param trusted the file behind this renewal's CAs
     * @throws IOException if it must be repeated
     */
    public void follow(CaRotation rotation, AuthorityFile trusted, Instant now) throws IOException {
        if (rotation.step() != CaRotation.Step.TRUST) {
            trusted.follow(rotation.at(CaRotation.Step.SIGN));
            renewIfDue(now).join();
            if (!authorities.isCurrent(files.get().certificate())) {
                throw new IOException("no control node has signed a certificate with the new CA yet");
            }
        }
        trusted.follow(rotation);
    }

    private void take(String pem, SigningRequest request) {
        try {
            X509Certificate certificate = Pem.parseCertificate(pem);
            if (authorities.issuerOf(certificate).isEmpty()) {
                throw new IOException("the certificate is not signed by the cluster's CA");
            }
            if (!certificate.getPublicKey().equals(request.keys().getPublic())) {
                throw new IOException("the certificate is for another key");
            }
            files.add(new Identity(certificate, request.keys().getPrivate()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
