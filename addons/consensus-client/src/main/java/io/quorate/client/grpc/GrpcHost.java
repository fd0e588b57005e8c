package io.quorate.client.grpc;

import io.grpc.ManagedChannel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.calls.CallbackQueue;
import io.quorate.client.channel.Channels;
import io.quorate.client.group.ClientHost;
import io.quorate.client.group.Connection;
import io.quorate.support.QueuedOnce;
import io.quorate.support.ThreadSet;
import io.quorate.support.TimedJoin;
import io.quorate.support.net.HostLookups;
import java.time.Duration;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** The threads of one remote client. Its loop also does the I/O of all its connections. */
public final class GrpcHost implements ClientHost {

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
    private static final long RELOAD_SECONDS = 2;
    private static final int MESSAGE_BYTES_MAX = 256 << 20;

    private final Credentials credentials;
    private final ThreadSet threads = new ThreadSet();
    private final EventLoopGroup network;
    private final EventLoop loop;
    private final ExecutorService workers;
    private final ScheduledExecutorService timer = threads.newTimer("client-timer");
    private final CallbackQueue callbacks;
    private final SplittableRandom random = new SplittableRandom();

    /** The tasks of other threads, which wake the loop once for many. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    private final QueuedOnce runTasks = new QueuedOnce(this::wakeLoop, this::runTasks);
    private final QueuedOnce wakeCallbacks;
    private final Queue<ManagedChannel> channels = new ConcurrentLinkedQueue<>();

    /** Starts the threads. */
    // Netty 4.1, which an application may bring, lacks the replacement.
    @SuppressWarnings("deprecation")
    public GrpcHost(Credentials credentials) {
        this.credentials = credentials;
        this.network = new NioEventLoopGroup(1, threads.factory("client-loop"));
        this.loop = network.next();
        this.workers = Executors.newCachedThreadPool(
                work -> threads.add(new CallbackQueue.CallbackThread(work, "client-callbacks")));
        this.callbacks = new CallbackQueue(
                System::nanoTime,
                this::startWorker,
                check -> timer.schedule(check, CallbackQueue.CHECK_DELAY_NANOS, TimeUnit.NANOSECONDS));
        this.wakeCallbacks = new QueuedOnce(this::onLoop, callbacks::wake);
        if (credentials.tls().isPresent() || credentials.token().isPresent()) {
            timer.scheduleWithFixedDelay(
                    () -> runCallback(credentials::reload), RELOAD_SECONDS, RELOAD_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void startWorker(Runnable worker) {
        try {
            workers.execute(worker);
        } catch (RejectedExecutionException closed) {
            // A call that has raced with close() must still complete.
            new CallbackQueue.CallbackThread(worker, "client-callbacks").start();
        }
    }

    @Override
    public void execute(Runnable task) {
        if (loop.inEventLoop()) {
            onLoop(task);
        } else {
            tasks.add(task);
            runTasks.request();
        }
    }

    /** Calls wait while earlier results are being delivered, so that those which they cause form one batch. */
    private void wakeLoop(Runnable task) {
        Runnable wake = () -> onLoop(task);
        if (!CallbackQueue.afterwards(wake) && !callbacks.afterQueuedTasks(wake)) {
            wake.run();
        }
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException closed) {
            // All that is left to do is to fail calls.
            synchronized (tasks) {
                task.run();
            }
        }
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    @Override
    public void runCallback(Runnable callback) {
        callbacks.add(callback);
        if (loop.inEventLoop()) {
            wakeCallbacks.request();
        } else {
            callbacks.wake();
        }
    }

    @Override
    public Runnable after(long delayNanos, Runnable task) {
        try {
            Future<?> scheduled = loop.schedule(task, Math.max(0, delayNanos), TimeUnit.NANOSECONDS);
            return () -> scheduled.cancel(false);
        } catch (RejectedExecutionException closed) {
            return () -> {};
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public boolean mayCall(String endpoint) {
        return credentials.problemAt(endpoint).isEmpty();
    }

    @Override
    public Connection connect(String endpoint) {
        ManagedChannel channel = Channels.builder(endpoint, credentials.forChannel(), HostLookups.ofClients(), () -> {})
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .executor(this::onLoop)
                .offloadExecutor(this::startWorker)
                .disableRetry()
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .build();
        channels.removeIf(ManagedChannel::isTerminated);
        channels.add(channel);
        return new GrpcConnection(endpoint, channel, credentials, this::onLoop);
    }

    @Override
    public void close() {
        awaitChannels();
        network.shutdownGracefully(0, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CLOSE_TIMEOUT.toMillis());
        CompletableFuture<Boolean> delivered = new CompletableFuture<>();
        runCallback(() -> delivered.complete(true));
        TimedJoin.orElse(delivered, CLOSE_TIMEOUT, false);
        timer.shutdownNow();
        workers.shutdown();
        threads.awaitExit(CLOSE_TIMEOUT);
    }

    /** A channel needs the loop to close its connection. */
    private void awaitChannels() {
        long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            for (ManagedChannel channel : channels) {
                channel.shutdownNow().awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
