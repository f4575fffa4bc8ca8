import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.axonframework.common.Registration;
import org.axonframework.common.caching.Cache;

/** The best case for Axon: a cache that never evicts an entry, and loads each one once. */
@SuppressWarnings("unchecked")
class MapCache implements Cache {
    private final Map<Object, Object> entries = new ConcurrentHashMap<>(1 << 14);

    @Override public <K, V> V get(K key) { return (V) entries.get(key); }

    @Override public void put(Object key, Object value) { entries.put(key, value); }

    @Override public boolean remove(Object key) { return entries.remove(key) != null; }

    @Override public boolean containsKey(Object key) { return entries.containsKey(key); }

    @Override public boolean putIfAbsent(Object key, Object value) {
        return entries.putIfAbsent(key, value) == null;
    }

    @Override public <T> T computeIfAbsent(Object key, Supplier<T> load) {
        return (T) entries.computeIfAbsent(key, absent -> load.get());
    }

    @Override public <V> void computeIfPresent(Object key, UnaryOperator<V> update) {
        entries.computeIfPresent(key, (present, value) -> update.apply((V) value));
    }

    @Override public Registration registerCacheEntryListener(EntryListener listener) {
        throw new UnsupportedOperationException("the saga store needs no listener");
    }
}
