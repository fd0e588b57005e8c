package com.example.account

import io.quorate.api.Codec
import io.quorate.api.TypedStateMachine
import java.io.DataInputStream
import java.io.DataOutputStream

class Overdraft(balance: Long) : Exception("the balance is only $balance")

class Account : TypedStateMachine<Long, Long>(Codec.LONG, Codec.LONG) {
    var balance = 0L
        private set

    override fun execute(amount: Long): Long {
        val next = Math.addExact(balance, amount)
        if (next < 0) throw Overdraft(balance)
        balance = next
        return balance
    }

    override fun save(out: DataOutputStream) = out.writeLong(balance)

    override fun load(input: DataInputStream) {
        balance = input.readLong()
    }
}
