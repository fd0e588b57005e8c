package com.example.account

import io.quorate.api.CommandFailedException
import io.quorate.api.Member
import io.quorate.api.NodeId
import io.quorate.api.Replica
import java.nio.file.Path
import java.util.concurrent.CompletionException

/** Runs a single replica in a folder and at an address, and books the amounts that it reads, with their memos. */
fun main(arguments: Array<String>) {
    val (folder, address) = arguments
    val account = Account()
    Replica.builder(NodeId.of(1), Member.voters(address), Path.of(folder), account).start().use { replica ->
        val typed = replica.typed(account)
        for (line in generateSequence(::readlnOrNull)) {
            val words = line.trim().split(" ", limit = 2)
            try {
                println(typed.submit(Book(words[0].toLong(), words.getOrNull(1))).toCompletableFuture().join())
            } catch (e: CompletionException) {
                val rejection = e.cause as? CommandFailedException ?: throw e
                println("rejected: ${rejection.message}")
            }
        }
        println("statement: ${typed.submit(Statement).toCompletableFuture().join()}")
        val credit = replica.read { account.ledger.balance.takeIf { it > 0 } }.toCompletableFuture().join()
        println("credit: ${credit ?: "none"}")
    }
}
