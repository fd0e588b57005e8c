package com.example.account

import io.quorate.api.CommandFailedException
import io.quorate.api.Member
import io.quorate.api.NodeId
import io.quorate.api.Replica
import java.nio.file.Path
import java.util.concurrent.CompletionException

/** Runs a single replica in a folder and at an address, and books the amounts that it reads. */
fun main(arguments: Array<String>) {
    val (folder, address) = arguments
    val account = Account()
    Replica.builder(NodeId.of(1), Member.voters(address), Path.of(folder), account).start().use { replica ->
        val typed = replica.typed(account)
        for (line in generateSequence(::readlnOrNull)) {
            try {
                println(typed.submit(line.trim().toLong()).toCompletableFuture().join())
            } catch (e: CompletionException) {
                val rejection = e.cause as? CommandFailedException ?: throw e
                println("rejected: ${rejection.message}")
            }
        }
        val credit = replica.read { account.balance.takeIf { it > 0 } }.toCompletableFuture().join()
        println("credit: ${credit ?: "none"}")
    }
}
