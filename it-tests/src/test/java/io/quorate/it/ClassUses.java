package io.quorate.it;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * What a class uses, according to its file. A constant that the compiler has inlined is no use.
 *
 * @param uses classes, as {@code java.lang.Math}, and members, as {@code java.lang.Math#random}
 */
record ClassUses(String name, Set<String> uses) {
    private static final String ROOT = "io/quorate";
    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L(\\w+/[\\w/$]+)[;<]");

    /** All of Quorate's classes on the class path, without the tests. */
    static List<ClassUses> ofQuorate() throws IOException, URISyntaxException {
        List<ClassUses> classes = new ArrayList<>();
        for (URL url : Collections.list(ClassUses.class.getClassLoader().getResources(ROOT))) {
            if (url.openConnection() instanceof JarURLConnection entry) {
                Path file = Path.of(entry.getJarFileURL().toURI());
                try (FileSystem jar = FileSystems.newFileSystem(file)) {
                    classes.addAll(below(jar.getPath(ROOT)));
                }
            } else if (!url.getPath().contains("/test-classes/")) {
                classes.addAll(below(Path.of(url.toURI())));
            }
        }
        return classes;
    }

    static List<ClassUses> below(Path folder) throws IOException {
        List<ClassUses> classes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                classes.add(of(Files.readAllBytes(file)));
            }
        }
        return classes;
    }

    static ClassUses of(byte[] classFile) {
        Reader reader = new Reader(classFile);
        reader.accept(reader.visitor(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return new ClassUses(reader.getClassName().replace('/', '.'), reader.uses);
    }

    /** Notes the classes and members that it visits, and the types in all descriptors. */
    private static final class Reader extends ClassReader {
        private final Set<String> uses = new HashSet<>();

        Reader(byte[] classFile) {
            super(classFile);
        }

        @Override
        public String readUTF8(int offset, char[] buffer) {
            String text = super.readUTF8(offset, buffer);
            // The superclass's constructor calls this too, before the set exists.
            if (uses != null && text != null && text.indexOf(';') > 0) {
                IN_DESCRIPTOR.matcher(text).results().forEach(type -> add(type.group(1)));
            }
            return text;
        }

        /** Skips an array: its name is a descriptor, which has given the type of its elements. */
        private void add(String... names) {
            for (String name : names) {
                if (name != null && !name.startsWith("[")) {
                    uses.add(name.replace('/', '.'));
                }
            }
        }

        private void addMember(String owner, String name) {
            add(owner, owner + "#" + name);
        }

        ClassVisitor visitor() {
            return new ClassVisitor(Opcodes.ASM9) {
                @Override
                public void visit(
                        int version, int access, String name, String signature, String parent, String[] interfaces) {
                    add(parent);
                    add(interfaces);
                }

                @Override
                public FieldVisitor visitField(int access, String name, String type, String signature, Object value) {
                    return new FieldVisitor(Opcodes.ASM9) {};
                }

                @Override
                public MethodVisitor visitMethod(
                        int access, String name, String type, String signature, String[] thrown) {
                    if (thrown != null) {
                        add(thrown);
                    }
                    return new Code();
                }
            };
        }

        private final class Code extends MethodVisitor {
            Code() {
                super(Opcodes.ASM9);
            }

            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String type) {
                addMember(owner, name);
            }

            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
                addMember(owner, name);
            }

            @Override
            public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... arguments) {
                for (Object argument : arguments) {
                    if (argument instanceof Handle method) {
                        addMember(method.getOwner(), method.getName());
                    }
                }
            }

            @Override
            public void visitTypeInsn(int opcode, String type) {
                add(type);
            }

            @Override
            public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
                add(type);
            }

            @Override
            public void visitLdcInsn(Object value) {
                if (value instanceof Type literal) {
                    add(literal.getInternalName());
                }
            }
        }
    }
}
