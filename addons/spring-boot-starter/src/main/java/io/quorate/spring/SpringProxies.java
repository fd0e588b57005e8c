package io.quorate.spring;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.StateMachine;
import io.quorate.runtime.replica.ProxyResolver;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.aop.Advisor;
import org.springframework.aop.IntroductionAdvisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.target.AbstractBeanFactoryBasedTargetSource;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Lets a replica run a state machine that Spring has wrapped in proxies. Internal.
 *
 * <p>A proxy that can forward all calls of the replica is run as it is, with its advice. Otherwise, as for every typed
 * state machine, the replica runs the object behind it. That is refused if it would skip advice. A proxy is also
 * refused if it cannot forward a method that the application may call.
 *
 * @hidden
 */
public final class SpringProxies implements ProxyResolver {

    private static final String API = StateMachine.class.getPackageName();

    // By name, since their libraries are optional.
    private static final String TRANSLATION =
            "org.springframework.dao.support.PersistenceExceptionTranslationInterceptor";
    private static final String VALIDATION =
            "org.springframework.validation.beanvalidation.MethodValidationInterceptor";

    /** For {@link java.util.ServiceLoader}. */
    public SpringProxies() {}

    @Override
    public StateMachine resolve(StateMachine given) {
        if (!AopUtils.isAopProxy(given)) {
            return given;
        }
        StateMachine target = targetOf(given);
        List<Method> calls = callsOf(target.getClass());
        List<Advised> proxies = new ArrayList<>();
        for (Object each = given; each instanceof Advised proxy; each = inside(proxy)) {
            proxies.add(proxy);
            if (AopUtils.isCglibProxy(proxy)) {
                requireOverridable(proxy.getClass().getSuperclass(), calls);
            }
        }
        if (proxies.stream().allMatch(proxy -> forwardsAll(proxy, calls, target.getClass()))) {
            return given;
        }
        for (Advised proxy : proxies) {
            for (Advisor advisor : proxy.getAdvisors()) {
                requireNotSkipped(advisor, calls, target.getClass());
            }
        }
        return target;
    }

    /** The object behind all proxies of a bean. */
    static StateMachine targetOf(StateMachine bean) {
        Object target = bean;
        while (target instanceof Advised proxy) {
            target = inside(proxy);
        }
        if (AopUtils.isAopProxy(target) || !(target instanceof StateMachine state)) {
            throw refusal(bean.getClass(), "hides its target; hand over the object behind it");
        }
        return state;
    }

    // The identity of the object matters, not its contents.
    @SuppressWarnings("ReferenceEquality")
    private static Object inside(Advised proxy) {
        TargetSource source = proxy.getTargetSource();
        // Asked first, since a scope such as that of a request has no object now.
        boolean isReplaceable = source instanceof AbstractBeanFactoryBasedTargetSource bean
                ? !bean.getBeanFactory().isSingleton(bean.getTargetBeanName())
                : source instanceof HotSwappableTargetSource;
        Object target;
        try {
            target = isReplaceable ? null : source.getTarget();
            if (target != null && target == source.getTarget()) {
                return target;
            }
        } catch (Exception e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid("the state machine behind a Spring proxy cannot be created: " + e), e);
        }
        Class<?> type = source.getTargetClass();
        throw refusal(
                type == null ? proxy.getClass() : type,
                "does not keep to one object, but a replica needs one state for its whole life; make the bean a singleton, or take the proxyMode from its scope");
    }

    /** The methods through which Quorate may call a state machine, as Quorate's own types declare them. */
    private static List<Method> callsOf(Class<?> type) {
        Stream<Method> ofInterfaces =
                ClassUtils.getAllInterfacesForClassAsSet(type).stream().flatMap(each -> Stream.of(each.getMethods()));
        return Stream.concat(ofInterfaces, Stream.of(ReflectionUtils.getAllDeclaredMethods(type)))
                .filter(method -> isOfApi(method) && !Modifier.isStatic(method.getModifiers()))
                // Only its owner closes a state machine.
                .filter(method -> !method.getName().equals("close"))
                .toList();
    }

    private static boolean isOfApi(Method method) {
        return method.getDeclaringClass().getPackageName().equals(API);
    }

    /** A JDK proxy has only interfaces, and a subclass cannot override final methods. */
    private static boolean forwardsAll(Advised proxy, List<Method> calls, Class<?> type) {
        return calls.stream()
                .allMatch(call -> call.getDeclaringClass().isInstance(proxy)
                        && (AopUtils.isJdkDynamicProxy(proxy)
                                || !Modifier.isFinal(AopUtils.getMostSpecificMethod(call, type)
                                        .getModifiers())));
    }

    /** A final method runs on the fields of the proxy, which are empty. The replica's own calls avoid that. */
    private static void requireOverridable(Class<?> type, List<Method> calls) {
        for (Method own : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            int modifiers = own.getModifiers();
            if (Modifier.isFinal(modifiers)
                    && !Modifier.isStatic(modifiers)
                    && !Modifier.isPrivate(modifiers)
                    && calls.stream()
                            .noneMatch(call ->
                                    AopUtils.getMostSpecificMethod(call, type).equals(own))) {
                throw refusal(
                        type,
                        "cannot forward the final method %s, which would see an empty state; make the method private or not final (in Kotlin, open)"
                                .formatted(own.getName()));
            }
        }
    }

    private static void requireNotSkipped(Advisor advisor, List<Method> calls, Class<?> type) {
        for (Method call : calls) {
            Method own = AopUtils.getMostSpecificMethod(call, type);
            // The other methods that the state machine inherits, such as query, are for the application.
            boolean isCalledByReplica =
                    !isOfApi(own) || call.getDeclaringClass().isInterface();
            if (isCalledByReplica && applies(advisor, own, type) && hasEffect(advisor, own)) {
                throw refusal(
                        type,
                        "has advice on its method %s, which the replica calls directly, so the advice would never run: %s. Keep annotations such as @Transactional, and the pointcuts of aspects, to methods that your own code calls"
                                .formatted(
                                        own.getName(),
                                        advisor.getAdvice().getClass().getSimpleName()));
            }
        }
    }

    private static boolean applies(Advisor advisor, Method method, Class<?> type) {
        if (advisor instanceof PointcutAdvisor selective) {
            return selective.getPointcut().getClassFilter().matches(type)
                    && selective.getPointcut().getMethodMatcher().matches(method, type);
        }
        return !(advisor instanceof IntroductionAdvisor);
    }

    /**
     * Some advice covers whole classes. That of {@code @Repository} only changes the class of an exception, which no
     * caller of a command gets; that of {@code @Validated} does nothing without a constraint.
     */
    private static boolean hasEffect(Advisor advisor, Method method) {
        return switch (advisor.getAdvice().getClass().getName()) {
            case TRANSLATION -> false;
            case VALIDATION ->
                isConstrained(method) || Stream.of(method.getParameters()).anyMatch(SpringProxies::isConstrained);
            default -> !(advisor.getAdvice() instanceof ExposeInvocationInterceptor);
        };
    }

    private static boolean isConstrained(AnnotatedElement element) {
        MergedAnnotations annotations =
                MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        return annotations.isPresent("jakarta.validation.Constraint")
                || annotations.isPresent("jakarta.validation.Valid");
    }

    private static ConsensusException refusal(Class<?> type, String why) {
        return new ConsensusError.Invalid("the Spring proxy of the state machine %s %s"
                        .formatted(ClassUtils.getUserClass(type).getName(), why))
                .asException();
    }
}
