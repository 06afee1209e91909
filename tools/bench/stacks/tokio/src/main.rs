use axum::{extract::State, http::StatusCode, routing::post, Router};
use redis::{aio::ConnectionManager, AsyncCommands};

async fn create(State(mut store): State<ConnectionManager>) -> Result<String, StatusCode> {
    let id: i64 = store.incr("tickets", 1).await.map_err(|_| StatusCode::BAD_GATEWAY)?;
    Ok(format!("{{\"id\":{id}}}"))
}

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let store = ConnectionManager::new(redis::Client::open("redis://redis")?).await?;
    let listener = tokio::net::TcpListener::bind("0.0.0.0:8080").await?;
    Ok(axum::serve(listener, Router::new().route("/ids", post(create)).with_state(store)).await?)
}
