package ids;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
public class Ids {
    private final JdbcTemplate database;

    Ids(JdbcTemplate database) {
        this.database = database;
    }

    @PostMapping("/ids")
    Map<String, Object> create() {
        return database.queryForMap("INSERT INTO tickets DEFAULT VALUES RETURNING id");
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Ids.class, arguments);
    }
}
