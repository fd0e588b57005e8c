package com.example.transfers;

import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.NamedQuery;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Accounts, each of which begins with 1,000. A transfer returns what its sender has left. */
final class Bank extends TypedStateMachine<Transfer, Long> implements FeedSource {

    static final NamedQuery<String, Long> BALANCE =
            NamedQuery.of("balance", Codec.STRING, Codec.LONG);

    private final Map<String, Long> balances = new TreeMap<>();

    Bank() {
        super(Transfer.CODEC, Codec.LONG);
        declareQuery(BALANCE, this::balanceOf);
    }

    private long balanceOf(String account) {
        return balances.getOrDefault(account, 1_000L);
    }

    @Override
    protected Long execute(Transfer transfer) {
        if (balanceOf(transfer.from()) < transfer.amount()) {
            throw new IllegalStateException(transfer.from() + " has too little");
        }
        balances.put(transfer.from(), balanceOf(transfer.from()) - transfer.amount());
        balances.put(transfer.to(), balanceOf(transfer.to()) + transfer.amount());
        return balanceOf(transfer.from());
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeInt(balances.size());
        for (Map.Entry<String, Long> account : balances.entrySet()) {
            out.writeUTF(account.getKey());
            out.writeLong(account.getValue());
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        balances.clear();
        for (int left = in.readInt(); left > 0; left--) {
            balances.put(in.readUTF(), in.readLong());
        }
    }
}
