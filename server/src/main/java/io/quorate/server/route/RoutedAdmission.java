package io.quorate.server.route;

import com.google.protobuf.Message;
import io.quorate.admin.v1.LoginRequest;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** Gives each native call at one of the node's ports the service of its caller's namespace. */
record RoutedAdmission(Router router, String protocol, KvAdmission ofDefault) implements KvAdmission {
    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method) {
        return servedTo(caller, method, () -> false);
    }

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        return method == KvMethod.LOGIN && caller.namespace().isEmpty()
                ? byLogin(caller, hasGivenUp)
                : in(router.namespaceOf(caller), caller, method, hasGivenUp);
    }

    @Override
    public Optional<ClientBudget> budgetOf(KvCaller caller) {
        return router.budgetOf(caller);
    }

    private KvService in(String namespace, KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        if (namespace.equals(NamespaceRouter.DEFAULT)) {
            return ofDefault.servedTo(caller, method, hasGivenUp);
        }
        // The gate of default refuses a caller of another namespace as it does wrong credentials.
        return router.serviceOf(namespace, protocol, caller, method, hasGivenUp)
                .orElseGet(() -> ofDefault.servedTo(caller.inNamespace(namespace), method, hasGivenUp));
    }

    private KvService byLogin(KvCaller caller, BooleanSupplier hasGivenUp) {
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                LoginRequest login = (LoginRequest) request;
                String namespace = router.namespaceOfLogin(
                        login.getUser(), Bytes.wrap(login.getPassword().toByteArray()));
                return in(namespace, caller, method, hasGivenUp).call(method, request);
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return ofDefault.servedTo(caller, method).open(method, request, sink);
            }
        };
    }
}
