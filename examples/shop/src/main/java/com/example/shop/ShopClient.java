package com.example.shop;

import io.quorate.client.RemoteClient;
import io.quorate.config.ClientConfig;
import java.nio.file.Path;

/** Buys a seat, and prints all tickets of its customer. */
final class ShopClient {

    static void main(String[] arguments) {
        if (arguments.length != 3) {
            System.err.println("usage: ShopClient ORDER SEAT CUSTOMER");
            System.exit(2);
        }
        try (RemoteClient client = ClientConfig.load(Path.of("shop.toml")).connect()) {
            var office = new BoxOffice(client.typed(ShopCommand.CODEC, ShopCommand.CODEC.results()));
            office.sell(arguments[0], arguments[1], arguments[2]).toCompletableFuture().join();
            office.ticketsOf(arguments[2]).toCompletableFuture().join().forEach(IO::println);
        }
    }
}
