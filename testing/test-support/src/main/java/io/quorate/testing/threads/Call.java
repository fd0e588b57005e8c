package io.quorate.testing.threads;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The calls into the JDK and libraries that get a probe, as patterns of "owner.method(arguments". */
enum Call {
    /** Blocks only if the future is not done. */
    JOIN("java/util/concurrent/(Completable|Scheduled)?Future(Task)?\\.(join|get)\\(\\).*"),
    AWAIT_SIGNAL(
            ".*\\.wait\\((J|JI)?\\)V",
            "java/util/concurrent/locks/Condition\\.await.*",
            "java/util/concurrent/TimeUnit\\.timedWait.*"),
    LOCK(
            "java/util/concurrent/locks/.*Lock\\.(lock|lockInterruptibly)\\(.*",
            "java/util/concurrent/locks/StampedLock\\.writeLock\\(.*"),
    LOCK_SHARED("java/util/concurrent/locks/StampedLock\\.readLock\\(.*"),
    TRY_LOCK("java/util/concurrent/locks/(Reentrant)?Lock\\.tryLock\\(\\).*"),
    UNLOCK("java/util/concurrent/locks/.*Lock\\.unlock\\(\\).*"),
    UNLOCK_STAMP("java/util/concurrent/locks/StampedLock\\.unlock(Read|Write)?\\(J.*"),
    BLOCK(
            "java/nio/file/(Files|FileStore)\\..*",
            "java/nio/channels/(FileChannel|SocketChannel)\\.(open|read|write|force|truncate|size|transfer|map|lock|connect).*",
            "java/nio/MappedByteBuffer\\.(force|load).*",
            "java/io/(RandomAccessFile|File(InputStream|OutputStream|Reader|Writer|Descriptor))\\..*",
            "java/io/File\\.(exists|is[DF]|length|list|delete|mkdir|renameTo|createNewFile|get\\w+Space).*",
            "java/net/(Server)?Socket\\.(connect|accept|get(In|Out)putStream).*",
            "java/net/InetAddress\\.get(ByName|AllByName|LocalHost|HostName|CanonicalHostName).*",
            "java/net/InetSocketAddress\\.(<init>\\(Ljava/lang/String;|getHostName).*",
            "java/net/http/HttpClient\\.send\\(.*",
            "java/lang/(Thread\\.(sleep|join)|Process\\.waitFor|ProcessBuilder\\.start).*",
            "java/util/concurrent/TimeUnit\\.(sleep|timedJoin).*",
            "java/util/concurrent/locks/LockSupport\\.park.*",
            "java/util/concurrent/(CountDownLatch|CyclicBarrier|Phaser)\\.await.*",
            "java/util/concurrent/Semaphore\\.acquire.*",
            "java/util/concurrent/\\w*(BlockingQueue|BlockingDeque|SynchronousQueue)\\.(take|put).*",
            "java/util/concurrent/.*\\.(get|poll|offer|tryAcquire|tryLock|awaitTermination)\\(.*TimeUnit;\\).*",
            "com/google/common/util/concurrent/(Uninterruptibles\\.|MoreExecutors\\.shutdownAndAwait).*",
            "io/(netty|grpc)/.*\\.(sync|await)(Uninterruptibly|Termination)?\\(.*",
            "org/rocksdb/RocksDB\\.(open|get\\(|multiGet|put|write|delete|flush|compact|ingest|sync|createColumn|dropColumn|close).*",
            "org/rocksdb/(RocksIterator\\.(seek|next|prev)|Checkpoint\\.createCheckpoint|SstFile(Writer|Reader)\\.).*");

    private static final Map<String, Optional<Call>> KNOWN = new ConcurrentHashMap<>();

    private final Pattern pattern;

    Call(String... patterns) {
        this.pattern = Pattern.compile(String.join("|", patterns));
    }

    static Optional<Call> of(String owner, String method, String descriptor) {
        if (owner.startsWith("io/quorate/") && !method.equals("wait")) {
            return Optional.empty();
        }
        return KNOWN.computeIfAbsent(
                owner + "." + method + descriptor,
                text -> Stream.of(values())
                        .filter(call -> call.pattern.matcher(text).matches())
                        .findFirst());
    }
}
