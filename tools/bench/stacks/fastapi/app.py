import pandas
from fastapi import FastAPI
from sqlalchemy import create_engine, select
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column


class Base(DeclarativeBase):
    pass


class Ticket(Base):
    __tablename__ = "tickets"
    id: Mapped[int] = mapped_column(primary_key=True)


engine = create_engine("postgresql+psycopg2://postgres@db/postgres")
app = FastAPI()


@app.post("/ids")
def create():
    with Session(engine) as session:
        session.add(ticket := Ticket())
        session.commit()
        recent = pandas.read_sql(select(Ticket).order_by(Ticket.id.desc()).limit(10), session.connection())
        return {"id": ticket.id, "mean": float(recent["id"].mean())}
