import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

public class Shop {
    private final FileOutputStream journal = new FileOutputStream("seats.log", true);
    // A power failure may leave zero bytes.
    private int sold = Pattern.compile("\\d+").matcher(Files.readString(Path.of("seats.log"))).results()
        .mapToInt(seat -> Integer.parseInt(seat.group())).max().orElse(0);

    Shop() throws IOException {}

    synchronized int sell() throws IOException {
        int seat = sold + 1;
        journal.write((seat + "\n").getBytes());
        journal.getFD().sync();
        sold = seat;
        return seat;
    }

    void answer(HttpExchange exchange) throws IOException {
        byte[] seat = String.valueOf(sell()).getBytes();
        exchange.sendResponseHeaders(200, seat.length);
        exchange.getResponseBody().write(seat);
        exchange.close();
    }

    public static void main(String[] args) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/seats", new Shop()::answer);
        server.setExecutor(Executors.newFixedThreadPool(8));
        server.start();
    }
}
