// The kinds of class that the records' codecs must take or refuse. KotlinIT compiles and runs this.
import io.quorate.api.Command
import io.quorate.codec.records.RecordCodec
import io.quorate.codec.records.Since
import io.quorate.codec.records.SnapshotCodec
import io.quorate.codec.records.StoredAs
import java.io.ByteArrayOutputStream
import java.io.DataInputStream
import java.io.DataOutputStream

@JvmInline value class Id(val number: Long)

enum class Speed { SLOW, @Since(3) FAST }

sealed class Order<R : Any> : Command<R> {
    data class Place(
        val id: Id,
        private val secret: String,
        internal val pair: Pair<Int, Speed>,
        @Since(2) val tags: Set<String> = emptySet(),
    ) : Order<Pair<String, Long>>() {
        val derived = secret.length
    }

    data object Ping : Order<Unit>()

    object Plain : Order<List<Order.Ping>>()

    companion object {
        val CODEC: RecordCodec<Order<*>> = RecordCodec.of(Order::class.java)
    }
}

data class Before(val first: String, val second: String)

@StoredAs("Before")
data class After(val second: String, @StoredAs("first") val one: String, @Since(2) val count: Int = 0)

@JvmRecord
@StoredAs("Before")
data class AsRecord(val first: String, val second: String, @Since(2) val count: Int = 0)

data class Forgetful(val kept: Int) {
    var lost = 0
}

data class State(val queue: LinkedHashMap<String, Int>)

fun main() {
    // The object comes first, so that its initializer makes the codec.
    val ping = Order.Ping
    check(Order.CODEC.decode(Order.CODEC.encode(ping)) === ping)

    val place = Order.Place(Id(7), "s", 1 to Speed.SLOW)
    val versions = mapOf(
        place to 0,
        place.copy(tags = setOf("b", "a")) to 2,
        place.copy(pair = 1 to Speed.FAST) to 3,
        Order.Ping to 0,
        Order.Plain to 0,
    )
    for ((command, version) in versions) {
        check(Order.CODEC.decode(Order.CODEC.encode(command)) == command)
        check(Order.CODEC.versionRequiredBy(command) == version)
    }
    val results = Order.CODEC.results()
    for (result in listOf(Unit, "a" to 1L, listOf(Order.Ping))) {
        check(results.decode(results.encode(result)) == result)
    }

    val before = RecordCodec.of(Before::class.java).encode(Before("1", "2"))
    check(RecordCodec.of(After::class.java).decode(before) == After("2", "1"))
    check(RecordCodec.of(AsRecord::class.java).decode(before) == AsRecord("1", "2"))
    check("Forgetful.lost" in runCatching { RecordCodec.of(Forgetful::class.java) }.exceptionOrNull().toString())

    val snapshots = SnapshotCodec.of(State::class.java)
    val saved = ByteArrayOutputStream()
    snapshots.save(State(linkedMapOf("z" to 1, "a" to 2)), DataOutputStream(saved))
    val loaded = snapshots.load(DataInputStream(saved.toByteArray().inputStream()))
    loaded.queue["m"] = 3
    check(loaded.queue.keys.toList() == listOf("z", "a", "m"))
}
