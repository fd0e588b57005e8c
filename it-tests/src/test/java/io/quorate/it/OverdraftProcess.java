package io.quorate.it;

import io.quorate.api.Replica;
import io.quorate.it.ReplicaGroup.Journal;

/**
 * Two replicas of a group, for the jars of any release. It submits a command that is rejected with
 * a checked exception, and prints why one has stopped. The arguments are those of {@link
 * NotesProcess}.
 */
final class OverdraftProcess {

    /** Rejects a command as Kotlin would. */
    static final class Account extends Journal {
        @Override
        protected String execute(String command) {
            if (command.equals("overdraft")) {
                FaultyCode.throwUndeclared(new Exception("the balance is too low"));
            }
            return super.execute(command);
        }
    }

    private OverdraftProcess() {}

    public static void main(String[] arguments) {
        Account account = new Account();
        try (Replica first = NotesProcess.start(1, account, arguments);
                Replica second = NotesProcess.start(2, new Account(), arguments)) {
            first.typed(account).submit("deposit").toCompletableFuture().join();
            first.typed(account).submit("overdraft");
            Polling.await(() -> first.failure().or(second::failure).isPresent());
            System.out.println(first.failure().or(second::failure).orElseThrow().message());
        }
    }
}
