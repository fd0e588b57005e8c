package com.example.account

import io.quorate.api.Command
import io.quorate.api.TypedStateMachine
import io.quorate.codec.records.RecordCodec
import io.quorate.codec.records.Since
import io.quorate.codec.records.SnapshotCodec
import java.io.DataInputStream
import java.io.DataOutputStream

sealed interface AccountCommand<R : Any> : Command<R>

data class Book(val amount: Long, @Since(2) val memo: String? = null) : AccountCommand<Long>

data object Statement : AccountCommand<List<Book>>

data class Ledger(var balance: Long = 0, val bookings: MutableList<Book> = mutableListOf())

val COMMANDS: RecordCodec<AccountCommand<*>> = RecordCodec.of(AccountCommand::class.java)
val SNAPSHOTS = SnapshotCodec.of(Ledger::class.java)

class Overdraft(balance: Long) : Exception("the balance is only $balance")

class Account : TypedStateMachine<AccountCommand<*>, Any>(COMMANDS, COMMANDS.results()) {
    var ledger = Ledger()
        private set

    override fun stateMachineVersion() = 2

    override fun execute(command: AccountCommand<*>): Any = when (command) {
        is Book -> book(command)
        Statement -> ledger.bookings.takeLast(10)
    }

    private fun book(booking: Book): Long {
        val next = Math.addExact(ledger.balance, booking.amount)
        if (next < 0) throw Overdraft(ledger.balance)
        ledger.balance = next
        ledger.bookings += booking
        return next
    }

    override fun save(out: DataOutputStream) = SNAPSHOTS.save(ledger, out)

    override fun load(input: DataInputStream) {
        ledger = SNAPSHOTS.load(input)
    }
}
