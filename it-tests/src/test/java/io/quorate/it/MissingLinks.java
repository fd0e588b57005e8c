package io.quorate.it;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.LoaderClassPath;
import javassist.NotFoundException;
import javassist.bytecode.ConstPool;

/** Finds what compiled code would fail to link, also on paths that no test takes. */
final class MissingLinks {

    private final ClassPool pool = new ClassPool(false);

    MissingLinks(List<Path> classPath) throws NotFoundException {
        pool.appendClassPath(new LoaderClassPath(ClassLoader.getPlatformClassLoader()));
        for (Path entry : classPath) {
            pool.appendClassPath(entry.toString());
        }
    }

    /** The third-party classes and members that a jar on the class path refers to in vain. */
    Set<String> of(Path jar) throws IOException, NotFoundException {
        Set<String> missing = new TreeSet<>();
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                if (entry.getName().matches("io/quorate/.*\\.class")) {
                    String name = entry.getName().replaceFirst("\\.class$", "").replace('/', '.');
                    addMissing(pool.get(name), missing);
                }
            }
        }
        return missing;
    }

    private void addMissing(CtClass user, Set<String> missing) {
        ConstPool constants = user.getClassFile2().getConstPool();
        for (int i = 1; i < constants.getSize(); i++) {
            try {
                resolve(constants, i);
            } catch (NotFoundException e) {
                missing.add(user.getName() + ": " + e.getMessage());
            }
        }
    }

    private void resolve(ConstPool constants, int index) throws NotFoundException {
        switch (constants.getTag(index)) {
            case ConstPool.CONST_Class -> {
                if (isThirdParty(constants.getClassInfo(index))) {
                    pool.get(constants.getClassInfo(index));
                }
            }
            case ConstPool.CONST_Fieldref, ConstPool.CONST_Methodref, ConstPool.CONST_InterfaceMethodref ->
                resolveMember(constants, index);
            default -> {}
        }
    }

    /** The owner may be a class of Quorate that inherits the member. */
    private void resolveMember(ConstPool constants, int index) throws NotFoundException {
        String owner = constants.getClassInfo(constants.getMemberClass(index));
        if (!isThirdParty(owner) && !owner.startsWith("io.quorate.")) {
            return;
        }
        int member = constants.getMemberNameAndType(index);
        String name = constants.getUtf8Info(constants.getNameAndTypeName(member));
        String type = constants.getUtf8Info(constants.getNameAndTypeDescriptor(member));
        if (!type.startsWith("(")) {
            pool.get(owner).getField(name, type);
        } else if (name.equals("<init>")) {
            pool.get(owner).getConstructor(type);
        } else {
            pool.get(owner).getMethod(name, type);
        }
    }

    private static boolean isThirdParty(String name) {
        return !name.matches("(\\[|javax?\\.|io\\.quorate\\.).*");
    }
}
