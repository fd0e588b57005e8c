package io.quorate.kv.grpc;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * gRPC's health service for a port whose state must be asked for. It asks only while a client does. All services of the
 * port have the same state.
 */
final class ProbedHealth extends HealthGrpc.HealthImplBase {

    private static final long WATCH_PERIOD_SECONDS = 1;

    private final Supplier<CompletionStage<Boolean>> probe;
    private final ScheduledExecutorService timers;

    ProbedHealth(Supplier<CompletionStage<Boolean>> probe, ScheduledExecutorService timers) {
        this.probe = probe;
        this.timers = timers;
    }

    private CompletionStage<HealthCheckResponse> ask() {
        return probe.get()
                .handle((isServing, failure) -> HealthCheckResponse.newBuilder()
                        .setStatus(failure == null && isServing ? ServingStatus.SERVING : ServingStatus.NOT_SERVING)
                        .build());
    }

    @Override
    public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
        ask().thenAccept(state -> {
            observer.onNext(state);
            observer.onCompleted();
        });
    }

    @Override
    public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
        ServerCallStreamObserver<HealthCheckResponse> call = (ServerCallStreamObserver<HealthCheckResponse>) observer;
        call.setOnCancelHandler(() -> {});
        poll(call, null);
    }

    private void poll(ServerCallStreamObserver<HealthCheckResponse> call, @Nullable HealthCheckResponse sent) {
        if (call.isCancelled()) {
            return;
        }
        ask().thenAccept(state -> {
            if (!state.equals(sent)) {
                call.onNext(state);
            }
            timers.schedule(() -> poll(call, state), WATCH_PERIOD_SECONDS, TimeUnit.SECONDS);
        });
    }
}
