package com.example.bank;

import io.quorate.api.CanonicalState;
import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** The balances. Only the account "bank" may be overdrawn, so all money comes from it. */
@Component
final class Accounts extends TypedStateMachine<Transfer, Long> implements CanonicalState {
    private final Map<String, Long> balances = new TreeMap<>();

    Accounts() {
        super(Codec.text(Transfer::parse), Codec.LONG);
    }

    @Override
    protected Long execute(Transfer transfer) {
        long left = balances.getOrDefault(transfer.from(), 0L) - transfer.cents();
        if (left < 0 && !transfer.from().equals("bank")) {
            throw new IllegalStateException(transfer.from() + " lacks " + -left + " cents");
        }
        balances.put(transfer.from(), left);
        balances.merge(transfer.to(), (long) transfer.cents(), Long::sum);
        return left;
    }

    Map<String, Long> balances() {
        return new TreeMap<>(balances);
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
    public void writeCanonical(DataOutputStream out) throws IOException {
        // A TreeMap is always in the same order. A HashMap would have to be sorted first.
        for (Map.Entry<String, Long> account : balances.entrySet()) {
            out.writeUTF(account.getKey());
            out.writeLong(account.getValue());
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        balances.clear();
        for (int count = in.readInt(); count > 0; count--) {
            balances.put(in.readUTF(), in.readLong());
        }
    }
}
