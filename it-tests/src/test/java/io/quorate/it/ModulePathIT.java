package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.module.ResolvedModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** gRPC's automatic modules declare no dependencies, so each module that uses them must. */
class ModulePathIT {

    private static final String JARS =
            "(consensus|client-calls|transport|admin|kv-(client|protocol|storage|grpc)|grpc|netty|guava|failureaccess|gson|protobuf|zstd|slf4j|jspecify|micrometer|Hdr).*";

    @ParameterizedTest
    @ValueSource(strings = {"io.quorate.transport.grpc", "io.quorate.admin", "io.quorate.client", "io.quorate.kv.grpc"})
    void moduleAloneResolvesWhatGrpcNeeds(String module) throws IOException {
        try (Stream<Path> all = Files.list(Quorate.root().resolve("cli/target/quorate/lib"))) {
            Path[] jars = all.filter(jar -> jar.getFileName().toString().matches(JARS))
                    .toArray(Path[]::new);

            Configuration resolved =
                    Configuration.empty().resolve(ModuleFinder.ofSystem(), ModuleFinder.of(jars), Set.of(module));

            assertThat(resolved.modules())
                    .map(ResolvedModule::name)
                    .contains("com.google.common", "io.netty.codec.http2");
        }
    }
}
