package io.quorate.server.users;

import io.quorate.admin.access.UsersFile;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.server.catalog.CatalogEntry;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** How the users of a namespace relate to those of the others. The users of {@code default} decide who operates all. */
public sealed interface UserScope {
    String namespace();

    /** The users of {@code default}; empty in {@code default} itself. */
    Optional<StoredUsers> operators();

    CallerLookup callers(Optional<UsersFile> file, StoredUsers own);

    /** The scope of {@code default}, whose replica is built before the catalog that it stores. */
    @Singleton
    final class OfDefault implements UserScope {
        private volatile BooleanSupplier hasNamespaces = () -> false;
        private volatile BooleanSupplier hasLogins = () -> false;

        void follow(BooleanSupplier namespacesInUse, BooleanSupplier anyRequiresLogin) {
            hasLogins = anyRequiresLogin;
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
        public CallerLookup callers(Optional<UsersFile> file, StoredUsers own) {
            return new CallerLookup(file, own::index, Instant::now)
                    .besideNamespaces(() -> hasNamespaces.getAsBoolean(), () -> hasLogins.getAsBoolean());
        }
    }

    /** The scope of a further namespace. */
    record Further(CatalogEntry entry, StoredUsers ofDefault, Scheduler scheduler) implements UserScope {
        @Override
        public String namespace() {
            return entry.name();
        }

        @Override
        public Optional<StoredUsers> operators() {
            return Optional.of(ofDefault);
        }

        @Override
        public CallerLookup callers(Optional<UsersFile> file, StoredUsers own) {
            return new CallerLookup(file, ofDefault::indexUnlessOutdated, Instant::now)
                    .besideNamespaces(() -> true, () -> LoginNotice.isAnyIn(entry.catalog()))
                    .inNamespace(namespace(), own::index);
        }
    }
}
