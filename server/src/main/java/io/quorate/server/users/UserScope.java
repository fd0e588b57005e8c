package io.quorate.server.users;

import io.quorate.admin.access.UsersFile;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * How the users of a namespace relate to those of the others. The users of {@code default} decide
 * who operates all.
 */
public sealed interface UserScope {
    String namespace();

    /** The users of {@code default}; empty in {@code default} itself. */
    Optional<StoredUsers> operators();

    Callers callers(Optional<UsersFile> file, StoredUsers own);

    /** The scope of {@code default}, whose replica is built before the catalog that it stores. */
    @Singleton
    final class OfDefault implements UserScope {
        private volatile BooleanSupplier hasNamespaces = () -> false;

        void follow(BooleanSupplier namespacesInUse) {
            hasNamespaces = namespacesInUse;
        }

        @Override
        public String namespace() {
            return NamespaceRouter.DEFAULT;
        }

        @Override
        public Optional<StoredUsers> operators() {
            return Optional.empty();
        }

        @Override
        public Callers callers(Optional<UsersFile> file, StoredUsers own) {
            return new Callers(file, own::index, Instant::now)
                    .besideNamespaces(() -> hasNamespaces.getAsBoolean());
        }
    }

    /** The scope of a further namespace. */
    record Further(String namespace, StoredUsers ofDefault) implements UserScope {
        @Override
        public Optional<StoredUsers> operators() {
            return Optional.of(ofDefault);
        }

        @Override
        public Callers callers(Optional<UsersFile> file, StoredUsers own) {
            return new Callers(file, ofDefault::indexUnlessOutdated, Instant::now)
                    .inNamespace(namespace, own::index);
        }
    }
}
