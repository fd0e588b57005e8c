package com.example.transfers;

import io.quorate.api.Codec;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;

/**
 * Makes one transfer. Its arguments are the client port of any replica, two names and an amount.
 */
public final class Teller {

    private Teller() {}

    public static void main(String[] arguments) {
        Transfer transfer = new Transfer(arguments[1], arguments[2], Long.parseLong(arguments[3]));
        try (RemoteClient client = RemoteClient.builder(arguments[0]).connect()) {
            RemoteGroup<Transfer, Long> bank = client.typed(Transfer.CODEC, Codec.LONG);
            long left = bank.submit(transfer).toCompletableFuture().join();
            long received = bank.query(Bank.BALANCE, transfer.to()).toCompletableFuture().join();
            System.out.println("the balances are " + left + " and " + received);
        }
    }
}
