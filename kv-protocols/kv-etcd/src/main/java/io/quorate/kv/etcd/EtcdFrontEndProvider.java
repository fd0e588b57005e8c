package io.quorate.kv.etcd;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.StoreLoops;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvNode;
import java.util.List;
import java.util.Optional;

/** The client protocol {@code etcd}. Its requests run in the program of the same name. */
public final class EtcdFrontEndProvider implements KvFrontEndProvider {

    public EtcdFrontEndProvider() {}

    @Override
    public String name() {
        return EtcdServices.PROTOCOL;
    }

    @Override
    public String title() {
        return "etcd's API";
    }

    @Override
    public String description() {
        return "etcd's v3 API, over gRPC and JSON";
    }

    @Override
    public List<Setting> settings() {
        return StoreSettings.ALL;
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        return StoreSettings.of(settings).problems();
    }

    @Override
    public Optional<CommandNeed> commandNeed(Settings settings) {
        return Optional.of(StoreSettings.of(settings).commandNeed());
    }

    @Override
    public int defaultPort() {
        return 2_379;
    }

    @Override
    public KvFrontEnd serve(FrontEndContext context) {
        KvNode node = context.node()
                .orElseThrow(() -> new IllegalArgumentException("etcd's API needs a context with a node"));
        StoreSettings settings = StoreSettings.of(node.settings(this));
        StoreLoops loops = StoreLoops.onThreads();
        EtcdStore store = EtcdStore.start(node, context.budget().buffers(), settings, loops);
        try {
            return new EtcdFrontEnd(context, node, store, loops, settings);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }
}
