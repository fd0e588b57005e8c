package com.example.shop;

import io.quorate.api.Replica;
import io.quorate.config.ReplicaConfig;
import java.nio.file.Path;

/** Runs one replica, until its process is stopped or the replica fails. */
final class ShopReplica {

    static void main() throws InterruptedException {
        Replica replica = ReplicaConfig.load(Path.of("shop.toml")).replica(new Shop()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(replica::close));
        replica.awaitStop();
    }
}
