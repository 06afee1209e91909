package items;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.server.ResponseStatusException;

@SpringBootApplication(proxyBeanMethods = false)
@RestController
@RequestMapping("/items")
public class Items {
    final String bug = System.getenv().getOrDefault("BUG", "");
    final JdbcTemplate db = new JdbcTemplate(
            new SingleConnectionDataSource("jdbc:sqlite:items.db?journal_mode=WAL&synchronous=FULL", true));
    final ReentrantLock lock = new ReentrantLock(true);
    final Map<Integer, Map<String, Object>> cache = new ConcurrentHashMap<>();
    final Set<Object> deleted = ConcurrentHashMap.newKeySet();

    public static void main(String[] arguments) {
        SpringApplication.run(Items.class, arguments);
    }

    Items() {
        db.execute("CREATE TABLE IF NOT EXISTS items (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT, color TEXT, stock INTEGER)");
        if (!bug.equals("early")) return;
        db.execute("BEGIN");
        Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(this::commit, 50, 50, TimeUnit.MILLISECONDS);
    }

    void commit() {
        lock.lock();
        try {
            db.execute("COMMIT");
            db.execute("BEGIN");
        } finally {
            lock.unlock();
        }
    }

    List<Map<String, Object>> sql(String statement, Object... values) {
        lock.lock();
        try {
            return db.queryForList(statement, values).stream().filter(row -> !deleted.contains(row.get("id"))).toList();
        } finally {
            lock.unlock();
        }
    }

    static Map<String, Object> one(List<Map<String, Object>> rows, HttpStatus otherwise) {
        return rows.stream().findFirst().orElseThrow(() -> new ResponseStatusException(otherwise));
    }

    Map<String, Object> find(int id) {
        return one(sql("SELECT * FROM items WHERE id = ?", id), HttpStatus.NOT_FOUND);
    }

    @GetMapping
    List<Map<String, Object>> index() {
        return sql("SELECT * FROM items");
    }

    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    Map<String, Object> create(@RequestBody Map<String, Object> body) {
        var insert = "INSERT INTO items (name, color, stock) VALUES (?, ?, ?) RETURNING *";
        Object[] values = {body.get("name"), body.get("color"), body.get("stock")};
        long began = System.nanoTime();
        var rows = sql(insert, values);
        if (bug.equals("retry") && System.nanoTime() - began > 5_000_000) rows = sql(insert, values);
        return rows.get(0);
    }

    @GetMapping("/{id}")
    Map<String, Object> read(@PathVariable int id) {
        return bug.equals("cache") ? cache.computeIfAbsent(id, this::find) : find(id);
    }

    @PatchMapping("/{id}")
    Map<String, Object> change(@PathVariable int id, @RequestBody Map<String, Object> body) {
        var item = new HashMap<String, Object>(bug.equals("lost-update") ? find(id) : Map.of());
        item.putAll(body);
        var update = "UPDATE items SET name = coalesce(?, name), color = coalesce(?, color) WHERE id = ? RETURNING *";
        return one(sql(update, item.get("name"), item.get("color"), id), HttpStatus.NOT_FOUND);
    }

    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(@PathVariable int id) {
        if (bug.equals("undead")) deleted.add(find(id).get("id"));
        else one(sql("DELETE FROM items WHERE id = ? RETURNING *", id), HttpStatus.NOT_FOUND);
        cache.remove(id);
    }

    @PostMapping("/{id}/buy")
    Map<String, Object> buy(@PathVariable int id, @RequestBody Map<String, Integer> body) {
        int quantity = body.get("quantity");
        if ((int) find(id).get("stock") < quantity) throw new ResponseStatusException(HttpStatus.CONFLICT);
        var take = "UPDATE items SET stock = stock - ? WHERE id = ? AND stock >= ? RETURNING *";
        var item = one(sql(take, quantity, id, bug.equals("oversold") ? -1000 : quantity), HttpStatus.CONFLICT);
        cache.remove(id);
        return item;
    }
}
